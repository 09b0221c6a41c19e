/**
 * One gRPC-only contract for every engine. It also runs against upstream etcd, which validates the
 * tests themselves.
 */
package dev.kaptan.robustness.contract;

/** A manually run load generator for any etcd v3 endpoint. It is not a test. */
package dev.kaptan.state.load;

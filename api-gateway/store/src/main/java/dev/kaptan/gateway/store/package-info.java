/**
 * What the adapters to an etcd and to a store member in the same JVM share: errors, leases, meters
 * and traces.
 */
@NullMarked
package dev.kaptan.gateway.store;

import org.jspecify.annotations.NullMarked;

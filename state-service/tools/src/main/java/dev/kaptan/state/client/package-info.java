/**
 * Backup, migration and status of a running store over the etcd v3 API. The store may also be
 * upstream etcd.
 */
@NullMarked
package dev.kaptan.state.client;

import org.jspecify.annotations.NullMarked;

/**
 * Defaulting and validation of Nodes, Namespaces, Leases and ServiceAccounts. This package does not
 * watch them.
 */
@NullMarked
package dev.kaptan.api.model.builtin.cluster;

import org.jspecify.annotations.NullMarked;

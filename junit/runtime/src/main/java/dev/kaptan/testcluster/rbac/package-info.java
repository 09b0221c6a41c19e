/** Derives RBAC rules from the requests of a client. */
@NullMarked
package dev.kaptan.testcluster.rbac;

import org.jspecify.annotations.NullMarked;

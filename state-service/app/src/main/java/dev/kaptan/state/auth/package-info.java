/**
 * etcd's users, roles and permissions, modelled as an immutable state and changes to it.
 * Independent of the store and the wire protocol; uses a clock only for token expiry.
 */
@NullMarked
package dev.kaptan.state.auth;

import org.jspecify.annotations.NullMarked;

/**
 * Lists, adds and removes the members of a store that runs on several hosts. It never starts a
 * member.
 */
@NullMarked
package dev.kaptan.standalone.store.members;

import org.jspecify.annotations.NullMarked;

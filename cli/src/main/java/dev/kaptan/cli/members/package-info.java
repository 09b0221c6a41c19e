/**
 * Lists, adds and removes the members of a store that runs on several machines. It never starts
 * one.
 */
@NullMarked
package dev.kaptan.cli.members;

import org.jspecify.annotations.NullMarked;

/**
 * End-to-end tests that drive whole clusters with standard clients. They never access a service's
 * internals.
 */
package dev.kaptan.cli.it;

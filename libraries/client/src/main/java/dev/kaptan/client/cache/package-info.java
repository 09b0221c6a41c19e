/**
 * Informers, which cache API resources in memory by list and watch. They never write to the server.
 */
@NullMarked
package dev.kaptan.client.cache;

import org.jspecify.annotations.NullMarked;

/**
 * Controller building blocks on top of the fabric8 client, comparable to client-go. The subpackages
 * provide connections, informers, work queues, leader election, Event recording and the Spring
 * configuration for them.
 */
@NullMarked
package dev.kaptan.client;

import org.jspecify.annotations.NullMarked;

/** A driver of devices for tests, whose devices are variables. */
package dev.kaptan.dra.driver;

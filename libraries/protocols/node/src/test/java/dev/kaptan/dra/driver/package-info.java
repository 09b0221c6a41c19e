/** A DRA driver for tests, whose devices are environment variables. */
package dev.kaptan.dra.driver;

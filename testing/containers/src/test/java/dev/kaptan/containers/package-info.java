/** Tests that drive the images through Testcontainers, on a simulated Docker Desktop. */
package dev.kaptan.containers;

/**
 * The noisy neighbor suite: runs one misbehaving or unusual client, object or tenant at a time next
 * to a well-behaved canary, and asserts on the canary's responses and latency. The exact errors
 * that the misbehaving client receives are tested in the modules that produce them.
 */
package dev.kaptan.cli.neighbours;

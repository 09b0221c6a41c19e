/**
 * The suite {@code neighbours}: one bad or merely odd client, object or tenant at a time, beside a
 * well-behaved canary. The canary's answers and times decide. It never tests what the bad neighbour
 * itself is told in detail; those tests lie beside the code.
 */
package dev.kaptan.cli.neighbours;

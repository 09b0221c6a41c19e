/** Value types for IPv4 addresses, CIDR ranges and address allocation. It never calls an engine. */
@NullMarked
package dev.kaptan.runtime.address;

import org.jspecify.annotations.NullMarked;

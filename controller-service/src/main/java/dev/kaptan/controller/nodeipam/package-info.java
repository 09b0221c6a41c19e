/** Allocates a Pod CIDR to every Node. It never takes one away from an existing Node. */
@NullMarked
package dev.kaptan.controller.nodeipam;

import org.jspecify.annotations.NullMarked;

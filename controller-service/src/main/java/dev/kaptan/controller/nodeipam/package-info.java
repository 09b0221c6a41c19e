/** Allocates a Pod CIDR to every Node. It never changes a Node's existing Pod CIDR. */
@NullMarked
package dev.kaptan.controller.nodeipam;

import org.jspecify.annotations.NullMarked;

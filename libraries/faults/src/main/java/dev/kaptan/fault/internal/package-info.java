/** What a cluster reads from a fault. It may change in any release. */
@NullMarked
package dev.kaptan.fault.internal;

import org.jspecify.annotations.NullMarked;

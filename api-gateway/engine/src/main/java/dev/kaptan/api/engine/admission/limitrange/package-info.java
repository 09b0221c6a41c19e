/** What LimitRanges make of Pods and claims; never looks at what a namespace uses as a whole. */
@NullMarked
package dev.kaptan.api.engine.admission.limitrange;

import org.jspecify.annotations.NullMarked;

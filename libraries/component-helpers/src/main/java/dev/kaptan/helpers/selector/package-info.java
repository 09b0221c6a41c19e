/** Matches selector requirements against labels, and tolerations against taints. */
@NullMarked
package dev.kaptan.helpers.selector;

import org.jspecify.annotations.NullMarked;

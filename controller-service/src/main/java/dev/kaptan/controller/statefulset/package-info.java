/**
 * The StatefulSet controller, which manages Pods with ordinals and their claims. It never gives one
 * ordinal to two Pods at the same time.
 */
@NullMarked
package dev.kaptan.controller.statefulset;

import org.jspecify.annotations.NullMarked;

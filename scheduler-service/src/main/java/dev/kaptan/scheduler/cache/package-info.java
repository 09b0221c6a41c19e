/** The scheduler cache: Nodes and their Pods, updated incrementally. Makes no API calls. */
@NullMarked
package dev.kaptan.scheduler.cache;

import org.jspecify.annotations.NullMarked;

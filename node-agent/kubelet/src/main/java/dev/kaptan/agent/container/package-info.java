/** Translates a Pod and its containers into runtime specs. It never calls the runtime. */
@NullMarked
package dev.kaptan.agent.container;

import org.jspecify.annotations.NullMarked;

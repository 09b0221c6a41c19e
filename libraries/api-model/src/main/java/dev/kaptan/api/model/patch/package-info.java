/** JSON Patch, JSON Merge Patch and strategic merge patch. They never modify their inputs. */
@NullMarked
package dev.kaptan.api.model.patch;

import org.jspecify.annotations.NullMarked;

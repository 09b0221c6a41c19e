/** JSON Patch, JSON Merge Patch and strategic merge patch. Patching never modifies its inputs. */
@NullMarked
package dev.kaptan.api.model.patch;

import org.jspecify.annotations.NullMarked;

/**
 * What a CustomResourceDefinition may say and what the objects of its kind have to look like. Pure
 * functions over trees; the package never knows which definitions there are.
 */
@NullMarked
package dev.kaptan.api.model.custom;

import org.jspecify.annotations.NullMarked;

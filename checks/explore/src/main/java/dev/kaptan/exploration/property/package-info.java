/** The properties of a correct operator, as pure queries to the judge. */
@NullMarked
package dev.kaptan.exploration.property;

import org.jspecify.annotations.NullMarked;

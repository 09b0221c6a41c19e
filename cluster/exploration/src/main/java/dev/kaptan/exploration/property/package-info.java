/** The properties of a correct operator, as pure questions to the judge. */
@NullMarked
package dev.kaptan.exploration.property;

import org.jspecify.annotations.NullMarked;

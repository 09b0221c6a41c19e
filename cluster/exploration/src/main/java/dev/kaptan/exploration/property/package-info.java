/** The properties that every correct operator has, and the scenarios that check them. */
@NullMarked
package dev.kaptan.exploration.property;

import org.jspecify.annotations.NullMarked;

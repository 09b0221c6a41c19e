/** The objects that a user gives to a check, and those that the check assumes. */
@NullMarked
package dev.kaptan.observation.manifest;

import org.jspecify.annotations.NullMarked;

/** What users have by roles, read through the API; it decides nothing. */
@NullMarked
package dev.kaptan.cli.permissions;

import org.jspecify.annotations.NullMarked;

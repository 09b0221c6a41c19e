/** Fills in and deletes Secrets of type service-account-token; it holds no signing key. */
@NullMarked
package dev.kaptan.controller.tokensecret;

import org.jspecify.annotations.NullMarked;

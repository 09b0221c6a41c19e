/**
 * Controllers for CertificateSigningRequests: they approve requests from nodes, sign approved
 * requests and delete old ones, like upstream's {@code csrapproving}, {@code csrsigning} and {@code
 * csrcleaner}. They never approve a user's request.
 */
@NullMarked
package dev.kaptan.controller.certificates;

import org.jspecify.annotations.NullMarked;

/**
 * Adapts Spring Security to the extension points. It needs {@code
 * spring-security-oauth2-resource-server}.
 */
@NullMarked
package dev.kaptan.plugin.spring;

import org.jspecify.annotations.NullMarked;

/**
 * Gives applications of Spring Boot the cluster of their test class. Nothing here is called by
 * tests: Spring finds it by {@code META-INF/spring.factories}.
 */
@NullMarked
package dev.kaptan.junit.spring;

import org.jspecify.annotations.NullMarked;

/** The example from docs/junit.md: a Spring Boot application and its test. */
package dev.kaptan.example;

/** The example from docs/tutorials/junit.md: a Spring Boot application and its test. */
package dev.kaptan.example;

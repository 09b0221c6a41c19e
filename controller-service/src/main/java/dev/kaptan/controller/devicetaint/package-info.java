/** Evicts Pods that use devices with NoExecute taints. */
@NullMarked
package dev.kaptan.controller.devicetaint;

import org.jspecify.annotations.NullMarked;

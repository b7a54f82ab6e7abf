package io.biplane.base.async;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Makes it a compile error to drop a method's result. Error Prone knows it by its simple name. */
@Target(ElementType.TYPE)
@interface CheckReturnValue {}

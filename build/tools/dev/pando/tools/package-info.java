/// Test fixtures, compiled into the tests of every module and shipped with none: required programs ([Tools]), test
/// length ([TestEffort]), processes ([Command], [LoggedProgram]), polling ([Poll]), logs ([Logs]) and SQL ([Jdbc]).
/// [Javac] compiles sources. Ports come from `FreePorts` of the test kit.
@NullMarked
package dev.pando.tools;

import org.jspecify.annotations.NullMarked;

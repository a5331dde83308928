/// `pando backup` and `pando restore`, on top of `dev.pando.donations.BackupFile`.
@NullMarked
package dev.pando.cli.backup;

import org.jspecify.annotations.NullMarked;

// problem_rows - the table of all problems. problem_table.h includes it.
//
//     PROBLEM_ROW(CONSTANT, "Id", SEVERITY, "subject",
//                 "What is wrong, in one sentence without its period",
//                 "One next step.")
//
// The texts may have the placeholders {name}, {cause}, {node}, {object}, {path} and {value}.
// Scripts and alerts depend on the ids, so a released id keeps its meaning.
// clang-format off

// ---- sources ------------------------------------------------------------------------------------
PROBLEM_ROW(SOURCE_UNREADABLE, "SourceUnreadable", ERROR, "source",
            "The {name} cannot be read, so their problems are not known: {cause}",
            "Try again. If this lasts, read troupe.log in this master's data folder.")

// ---- backups ------------------------------------------------------------------------------------
PROBLEM_ROW(BACKUP_FAILED, "BackupFailed", WARNING, "node",
            "The last backup failed: {cause}",
            "When the cause is gone, make a new one: sudo troupe backup")
PROBLEM_ROW(MOVE_FAILED, "MoveFailed", WARNING, "claim",
            "Claim {name} has not moved to {node}: {cause}",
            "When the cause is gone, move it again: sudo troupe volume move {name} {node}")
PROBLEM_ROW(COPY_FAILED, "CopyFailed", WARNING, "claim",
            "The last copy of {name} failed: {cause}",
            "When the cause is gone, make a new one: sudo troupe backup")

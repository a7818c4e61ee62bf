// The functions of the replacement vDSO. They never run here: vdso.go copies them into other processes. So they follow the C
// calling convention (arguments in DI and SI, result in AX, BX and R12 to R15 preserved), and refer to no symbol.

#include "go_asm.h"
#include "textflag.h"

// LINKS loads the address of the process's links. Each copy gets the true address in place of the mark.
#define LINKS(r) MOVQ $const_linksMark, r
#define END QUAD $const_endMark

// int clock_gettime(clockid_t id, struct timespec *now)
TEXT clockGettime<>(SB), NOSPLIT|NOFRAME, $0
	LINKS(R8)
	MOVL DI, AX
	CMPL AX, $const_clockIDs
	JCC  unmoved                          // also if it is negative
	MOVQ links_sources(R8)(AX*8), AX
	CMPQ AX, $const_unmoved
	JEQ  unmoved

	SUBQ $40, SP                          // aligns the stack, too
	MOVQ AX, 0(SP)                        // the source
	MOVQ SI, 8(SP)                        // now
	MOVL DI, AX
	MOVQ links_asked(R8)(AX*8), AX
	MOVQ AX, 24(SP)                       // the clock to read

again:
	MOVQ  links_page(R8), R9
	MOVQ  page_version(R9), AX
	MOVQ  AX, 16(SP)                      // the version
	MOVQ  24(SP), DI
	MOVQ  8(SP), SI
	MOVQ  links_clockGettime(R8), AX
	CALL  AX
	TESTL AX, AX
	JNE   done
	LFENCE                                // the processor must read its counter before it reads the version again

	LINKS(R8)
	MOVQ   links_page(R8), R9
	MOVQ   0(SP), DI
	MOVQ   8(SP), SI
	IMUL3Q $entry__size, DI, R10
	LEAQ   page_clocks(R9)(R10*1), R10    // R10 = the entry of the source
	IMUL3Q $1000000000, 0(SI), CX
	ADDQ   8(SI), CX
	ADDQ   page_skipped(R9), CX           // CX = the kernel's time, had nothing been skipped

	MOVQ  CX, AX
	SUBQ  links_ahead(R8)(DI*8), AX
	SUBQ  entry_since(R10), AX
	CMPQ  DI, 24(SP)
	JEQ   convert                         // a fine clock
	CMPQ  AX, $-const_longestTick
	JCS   convert                         // unless the last tick came just before the change
	SUBQ  AX, CX
	XORL  AX, AX

convert:
	IMULQ entry_drift(R10)                // DX:AX = time since the change * drift
	SHRQ  $const_driftBits, DX, AX
	ADDQ  entry_offset(R10), AX
	ADDQ  CX, AX                          // AX = the node's time

	MOVQ  16(SP), CX
	TESTQ $1, CX
	JNE   again
	CMPQ  CX, page_version(R9)
	JNE   again

	CMPQ links_guest(R8), $0
	JNE  split
	CMPQ CX, entry_read(R10)              // a write at each call would make threads compete for the cache line
	JLE  split
	MOVQ CX, entry_read(R10)

split:
	XORL DX, DX
	MOVL $1000000000, CX
	DIVQ CX
	MOVQ AX, 0(SI)
	MOVQ DX, 8(SI)
	XORL AX, AX

done:
	ADDQ $40, SP
	RET

unmoved:
	MOVQ links_clockGettime(R8), AX
	JMP  AX
	END

// WALL leaves the time of a wall clock at 0(SP) and 8(SP). It preserves DI.
#define WALL(id) \
	MOVQ DI, 16(SP); \
	MOVL id, DI; \
	MOVQ SP, SI; \
	LINKS(AX); \
	MOVQ links_ownClockGettime(AX), AX; \
	CALL AX; \
	MOVQ 16(SP), DI

// int gettimeofday(struct timeval *now, struct timezone *zone); each may be NULL
TEXT gettimeofday<>(SB), NOSPLIT|NOFRAME, $0
	SUBQ  $24, SP
	TESTQ SI, SI
	JEQ   now
	MOVQ  $0, 0(SI)                       // UTC

now:
	TESTQ DI, DI
	JEQ   done
	WALL($const_realtime)
	MOVQ  0(SP), AX
	MOVQ  AX, 0(DI)
	MOVQ  8(SP), AX
	XORL  DX, DX
	MOVL  $1000, CX
	DIVL  CX
	MOVQ  AX, 8(DI)

done:
	XORL AX, AX
	ADDQ $24, SP
	RET
	END

// time_t time(time_t *now); it may be NULL
TEXT time<>(SB), NOSPLIT|NOFRAME, $0
	SUBQ  $24, SP
	WALL($const_realtimeCoarse)
	MOVQ  0(SP), AX
	TESTQ DI, DI
	JEQ   done
	MOVQ  AX, 0(DI)

done:
	ADDQ $24, SP
	RET
	END

// getcpu is the kernel's. Allocators call it too often for a system call.
TEXT getcpu<>(SB), NOSPLIT|NOFRAME, $0
	LINKS(AX)
	MOVQ links_getcpu(AX), AX
	JMP  AX
	END

// func entryPoints() (clockGettime, gettimeofday, time, getcpu *byte)
TEXT ·entryPoints(SB), NOSPLIT, $0-32
	LEAQ clockGettime<>(SB), AX
	MOVQ AX, clockGettime+0(FP)
	LEAQ gettimeofday<>(SB), AX
	MOVQ AX, gettimeofday+8(FP)
	LEAQ time<>(SB), AX
	MOVQ AX, time+16(FP)
	LEAQ getcpu<>(SB), AX
	MOVQ AX, getcpu+24(FP)
	RET

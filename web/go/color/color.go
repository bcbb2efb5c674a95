// Package color replaces the functions of github.com/fatih/color that print in one colour. They print plain text.
package color

import (
	"fmt"
	"log"
)

var NoColor bool

var (
	Black, BlackString         = log.Printf, fmt.Sprintf
	Red, RedString             = log.Printf, fmt.Sprintf
	Green, GreenString         = log.Printf, fmt.Sprintf
	Yellow, YellowString       = log.Printf, fmt.Sprintf
	Blue, BlueString           = log.Printf, fmt.Sprintf
	Magenta, MagentaString     = log.Printf, fmt.Sprintf
	Cyan, CyanString           = log.Printf, fmt.Sprintf
	White, WhiteString         = log.Printf, fmt.Sprintf
	HiBlack, HiBlackString     = log.Printf, fmt.Sprintf
	HiRed, HiRedString         = log.Printf, fmt.Sprintf
	HiGreen, HiGreenString     = log.Printf, fmt.Sprintf
	HiYellow, HiYellowString   = log.Printf, fmt.Sprintf
	HiBlue, HiBlueString       = log.Printf, fmt.Sprintf
	HiMagenta, HiMagentaString = log.Printf, fmt.Sprintf
	HiCyan, HiCyanString       = log.Printf, fmt.Sprintf
	HiWhite, HiWhiteString     = log.Printf, fmt.Sprintf
)
